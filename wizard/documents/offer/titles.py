"""Document names and titles, and the status stamp printed on every page."""

from __future__ import annotations

from wizard.documents.offer.editions import DOCUMENT_TITLES, DOCUMENTS
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.model.labels.names import HYPERVISOR_NAMES, OFFER_MODE_LABELS, SOLUTION_LABELS
from wizard.model.sales.offer import EXTENSION_SOLUTION
from wizard.model.values.text import Text

_SERVER_CHECK_TITLE = Text("Server check")


def format_offer_number(source: DocumentSource) -> str:
    """Return the offer number with its revision."""
    return f"{truncate_line(source.offer.number, 60)} {source.formatter.render(source.offer.revision_label)}"


def format_number_and_date(source: DocumentSource) -> str:
    """Return the offer number with its revision and date."""
    return source.formatter.render(Text("{number} of {day}", number=format_offer_number(source), day=source.offer.date))


def format_contact(source: DocumentSource) -> str:
    """Return the name and contact details of the vendor's contact person."""
    return " · ".join(truncate_line(part, MAX_NAME_LENGTH) for part in source.offer.contact.said)


def format_document_name(source: DocumentSource) -> str:
    """Return the document's name by type; a budget indication is never called an offer."""
    render = source.formatter.render
    number = format_offer_number(source)
    if source.edition == "self-assessment":
        # A self-assessment is not an offer, so it has no offer number.
        return render(DOCUMENTS["self-assessment"])
    if source.is_bill or source.is_annex:
        return f"{render(DOCUMENT_TITLES[source.document])} {number}"
    if source.offer.check_only:
        return f"{render(_SERVER_CHECK_TITLE)} {number}"
    match source.offer.mode:
        case "indication":
            return render(Text("Budgetary quote {number}", number=number))
        case "tender":
            return render(Text("Bid {number}", number=number))
    return render(Text("Offer {number}", number=number))


def default_title(source: DocumentSource) -> Text:
    """Return the title for a project that has none."""
    offer = source.offer
    existing = source.offer.project.existing
    platform = None if existing.runs_proxmox else HYPERVISOR_NAMES.get(existing.hypervisor or "")
    if offer.is_renewal_only:
        return Text("Renewal of your Proxmox subscriptions")
    if offer.check_only:
        return Text("Your existing servers")
    if platform and offer.design.has_nodes and source.edition != "self-assessment":
        return Text("From {platform} to Proxmox VE", platform=platform)
    if offer.design.keeps_servers:
        return SOLUTION_LABELS[EXTENSION_SOLUTION]
    if source.edition == "self-assessment":
        return Text("Initial estimate of your server requirements")
    return Text("Your Proxmox VE infrastructure")


def eyebrow_text(source: DocumentSource) -> str:
    """Return the document type shown above the title."""
    render = source.formatter.render
    if source.is_internal:
        return render(Text("Internal copy: do not distribute"))
    if source.is_self_assessment:
        return render(Text("Self-assessment, non-binding"))
    if source.offer.check_only:
        return render(_SERVER_CHECK_TITLE)
    return source.formatter.label_for(OFFER_MODE_LABELS, source.offer.mode)


def page_stamp(source: DocumentSource) -> str:
    """Return the stamp for every page that marks a document as non-binding, internal or a draft."""
    offer = source.offer
    render = source.formatter.render
    if source.is_internal:
        return render(Text("Internal copy: do not distribute"))
    if source.is_request:
        return ""
    if source.is_self_assessment:
        return render(Text("Self-assessment, non-binding"))
    if (source.is_annex and not source.is_bid) or offer.check_only or source.is_bill:
        return ""
    if offer.mode == "indication" and not source.has_blockers:
        return ""  # Its name is in the footer.
    return "" if offer.sendable else render(Text("Draft, do not send"))
