"""Check the layout of a drawing."""

from wizard.documents import fonts
from wizard.documents.drawings.scene import Label, Rect, Scene
from wizard.documents.drawings.system.picture import View, design_picture
from wizard.documents.wording.formatting import Formatter
from wizard.model.values.text import ENGLISH

FORMATTER = Formatter(ENGLISH, "EUR")


def horizontal_extent(label: Label) -> tuple[float, float]:
    width = fonts.measure_label(label.text, label.size, label.weight)
    start = {"start": label.x, "middle": label.x - width / 2, "end": label.x - width}[label.anchor]
    return start, start + width


def assert_valid_layout(scene: Scene) -> None:
    labels = [(shape, *horizontal_extent(shape)) for shape in scene.shapes if isinstance(shape, Label)]
    for label, left, right in labels:
        assert left >= -0.5, label
        assert right <= scene.width + 0.5, label
        assert label.size <= label.y <= scene.height, label
    for index, (first, left, right) in enumerate(labels):
        for other, other_left, other_right in labels[index + 1 :]:
            if abs(first.y - other.y) < min(first.size, other.size) * 0.8:
                assert right <= other_left + 0.5 or other_right <= left + 0.5, (first, other)
    for shape in scene.shapes:
        if isinstance(shape, Rect):
            assert shape.x >= -0.5, shape
            assert shape.x + shape.width <= scene.width + 0.6, shape


def picture_of(design, view=None, formatter=FORMATTER):
    return design_picture(design, formatter, fonts.measure_label, view or View())


def labels_of(scene):
    return [shape.text.replace("\xa0", " ") for shape in scene.shapes if isinstance(shape, Label)]
