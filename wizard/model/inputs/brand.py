"""A partner's document branding: logo, colours, fonts, letterhead and texts."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Literal, get_args

from wizard.model.inputs.offer_terms import (
    EMPTY_PARTICULARS,
    OPTIONAL_TERMS,
    Freight,
    Particulars,
    ScopePart,
    ServiceBilling,
    StandardServiceText,
    SubscriptionStart,
    VendorContact,
)
from wizard.model.values.country import PaperSize
from wizard.model.values.encoding import decode

BrandTextKind = Literal["letter", "introduction", "software", "terms", "closing"]
BRAND_TEXT_KINDS: tuple[BrandTextKind, ...] = get_args(BrandTextKind)
"""Texts a partner can supply: cover letter, introduction, note on free software, terms and closing page."""
CommercialTermKind = Literal["delivery", "payment", "warranty", "service_terms"]
COMMERCIAL_TERM_KINDS: tuple[CommercialTermKind, ...] = get_args(CommercialTermKind)
USUAL_TERMS = (*COMMERCIAL_TERM_KINDS, *OPTIONAL_TERMS)
"""The terms that a branding supplies, except to a bid."""


@dataclass(frozen=True)
class BrandFile:
    """A branding file: its name, for error messages, and its content."""

    name: str
    content: bytes

    def text(self) -> str:
        """Return the source of a template. It is empty for a binary file, which rendering reports."""
        try:
            return decode(self.content).text
        except UnicodeError:
            return ""


@dataclass(frozen=True)
class Brand:
    """A branding as loaded; its contents have not been validated yet."""

    path: str = ""
    """Path of the file that defines the branding."""
    name: str = ""
    accent: str | None = None
    """Colour of headings, lines and charts."""
    ink: str | None = None
    """Colour of the text."""
    quiet: str | None = None
    """Colour of secondary text, such as captions and labels."""
    logo: BrandFile | None = None
    regular: BrandFile | None = None
    semibold: BrandFile | None = None
    letterhead: tuple[str, ...] = ()
    """Lines at the foot of the first page, such as register and bank."""
    texts: Mapping[tuple[str, BrandTextKind], BrandFile] = field(default_factory=dict)
    """Text templates by language and kind."""
    address: str = ""
    tax_number: str = ""
    contact: VendorContact = field(default_factory=VendorContact)
    conditions: Mapping[tuple[str, CommercialTermKind], str] = field(default_factory=dict)
    """Delivery, payment, warranty and service terms by language and kind."""
    service_texts: Mapping[tuple[str, str, ScopePart], str] = field(default_factory=dict)
    """The partner's standard texts by language, service and part."""
    tax_name: str = ""
    paper_size: PaperSize | None = None
    number_prefix: str = ""
    freight: Freight | None = None
    service_billing: ServiceBilling | None = None
    subscription_start: SubscriptionStart | None = None

    def particulars(self, language: str) -> Particulars:
        """Return the default offer details for a language; a project may override them."""
        defaults = {
            "vendor": self.name,
            "contact": self.contact,
            "address": self.address,
            "tax_number": self.tax_number,
            "tax_name": self.tax_name,
            "paper_size": self.paper_size,
            "number_prefix": self.number_prefix,
            **{name: getattr(self, name) for name in OPTIONAL_TERMS},
            "service_texts": tuple(
                StandardServiceText(service=service, part=part, text=text)
                for (code, service, part), text in self.service_texts.items()
                if code == language and text
            ),
        }
        # Fall back on terms in other languages; those in the requested language are applied last and win.
        for code, name in sorted(self.conditions, key=lambda key: (key[0] == language, key)):
            # The service terms have a default in every language, which is better than a foreign text.
            if code == language or name != "service_terms":
                defaults[name] = self.conditions[code, name]
        return EMPTY_PARTICULARS.model_copy(update=defaults)

    def with_particulars(self, details: Particulars, language: str) -> Brand:
        """Return the branding with the details that are specified; their terms apply to ``language``."""
        merged = details.over(self.particulars(language))
        terms = {(language, kind): text for kind in COMMERCIAL_TERM_KINDS if (text := getattr(details, kind).strip())}
        service_texts = {(language, saved.service, saved.part): saved.text for saved in details.service_texts}
        return replace(
            self,
            name=merged.vendor,
            contact=merged.contact,
            address=merged.address,
            tax_number=merged.tax_number,
            tax_name=merged.tax_name,
            paper_size=merged.paper_size,
            number_prefix=merged.number_prefix,
            freight=merged.freight,
            service_billing=merged.service_billing,
            subscription_start=merged.subscription_start,
            conditions={**self.conditions, **terms},
            service_texts={**self.service_texts, **service_texts},
        )

    def words(self, language: str) -> tuple[str, ...]:
        """Return the source text of all templates for a language."""
        return tuple(file.text() for (code, _), file in self.texts.items() if code == language)
