"""Import path of :class:`~wizard.model.input_model.InputModel` in 0.1.0."""

from wizard.model.input_model import InputModel

Asked = InputModel
