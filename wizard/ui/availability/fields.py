"""The fields of the Availability step that differ from their entry in the table of project fields."""

from __future__ import annotations

from functools import partial
from typing import Final

from wizard.choices.availability.fields import (
    PROVIDER_STORAGE,
    TWO_WAY,
    is_two_way,
    provider_storage,
    ups_source,
    with_encryption,
    with_object_store_too,
    with_product,
    with_provider_storage,
    with_two_way,
    with_ups_source,
)
from wizard.model.inputs.answers import differs_from_default, get_answer
from wizard.model.inputs.backup_encryption import encrypts_backups
from wizard.model.labels.field_table import FIELDS
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.fields.form import CheckField, ChoiceField, FormField, LineField, ValueAccessor
from wizard.ui.widgets.fields.project_fields import ConditionalFields, create_field, create_line_field

_SHORT_LABELS: Final = {
    "backup.min_capacity": Text("Minimum usable capacity"),
    "backup.offsite_mbps": Text("Bandwidth"),
}
"""Below its row, a field need not repeat the row's subject."""
_STORAGE_OPTIONS: Final = (
    (None, Text("Hosted backup server")),
    ("s3", Text("S3 object store")),
    ("both", Text("Both")),
)
_LINE_WIDTH: Final = 220


class _EncryptionField(CheckField):
    """Shows whether the backups are encrypted, also if that is only the default."""

    def is_set(self) -> bool:
        """Return whether the project states a choice."""
        return differs_from_default(self.session.project, self.path)


def create_details(session: Session, *paths: str) -> ConditionalFields:
    """Create the fields that a row's Details can show."""
    fields = [_create_detail(session, path) for path in paths]
    for field in fields:
        if isinstance(field, ChoiceField):
            field.combo.fit_to_entries()
    return ConditionalFields(session, *fields, columns=3)


def _create_detail(session: Session, path: str) -> FormField:
    if path == TWO_WAY:
        accessor = ValueAccessor(is_two_way, with_two_way)
        return CheckField(session, path, Text("Each site copies to the other"), accessor=accessor)
    if path == PROVIDER_STORAGE:
        accessor = ValueAccessor(provider_storage, with_provider_storage)
        return ChoiceField(session, path, Text("Type of storage"), _STORAGE_OPTIONS, accessor=accessor)
    if path == "backup.s3":
        accessor = ValueAccessor(partial(get_answer, path=path), with_object_store_too)
        return CheckField(session, path, Text("Copy to an S3 object store too"), FIELDS[path].hint, accessor=accessor)
    if path == "backup.encrypted":
        accessor = ValueAccessor(encrypts_backups, with_encryption)
        return _EncryptionField(session, path, FIELDS[path].label, FIELDS[path].hint, accessor=accessor)
    return create_field(session, path, _SHORT_LABELS.get(path))


def create_product_field(session: Session) -> LineField:
    """Create the field for the name of the customer's backup product."""
    accessor = ValueAccessor(partial(get_answer, path="backup.product"), with_product)
    return _fit_to_row(create_line_field(session, "backup.product", accessor), tr("for example Veeam"))


def create_capacity_field(session: Session) -> LineField:
    """Create the field for the capacity that sizes a backup without VMs."""
    field = create_line_field(session, "backup.min_capacity", label=Text("Capacity required"))
    return _fit_to_row(field, tr("for example 60 TB"))


def _fit_to_row(field: LineField, placeholder: str) -> LineField:
    field.set_placeholder(placeholder)
    field.setMaximumWidth(_LINE_WIDTH)
    return field.without_label()


def create_ups_field(session: Session) -> ChoiceField:
    """Create the list that offers a new UPS or records the customer's."""
    options = (
        (None, Text("Not included")),
        ("new", FIELDS["preferences.ups"].label),
        ("existing", FIELDS["existing.ups"].label),
    )
    hint = Text("A new UPS is sized for an orderly shutdown. The customer’s is not checked.")
    return ChoiceField(
        session, "preferences.ups", Text("UPS"), options, hint, accessor=ValueAccessor(ups_source, with_ups_source)
    )
