"""Writes a scene as an SVG file, in which the text stays editable."""

from __future__ import annotations

from collections.abc import Mapping
from xml.etree.ElementTree import Element, SubElement, tostring

from wizard.documents.drawings.scene import ColourRole, Label, Line, Rect, Scene
from wizard.documents.xml_characters import INVALID_XML_CHARACTERS

_FONTS = "Inter, 'Segoe UI', Helvetica, Arial, sans-serif"


def scene_svg(scene: Scene, palette: Mapping[ColourRole, str], description: str) -> bytes:
    """Return the file; ``description`` is its alternative text."""
    width = scene.width + 2
    height = scene.height + 2
    size = {"width": f"{width:g}pt", "height": f"{height:g}pt", "viewBox": f"-1 -1 {width:g} {height:g}"}
    root = Element("svg", {"xmlns": "http://www.w3.org/2000/svg", "role": "img", "font-family": _FONTS, **size})
    SubElement(root, "desc").text = INVALID_XML_CHARACTERS.sub("", description)
    for shape in scene.shapes:
        if isinstance(shape, Label):
            label = SubElement(root, "text", _label_attributes(shape, palette))
            label.text = INVALID_XML_CHARACTERS.sub("", shape.text)
        elif isinstance(shape, Line):
            points = " ".join(f"{x:g},{y:g}" for x, y in shape.points)
            stroke = _stroke(palette[shape.role], shape.width, shape.dash)
            SubElement(root, "polyline", {"points": points, "fill": "none", "stroke-linejoin": "round", **stroke})
        else:
            SubElement(root, "rect", _rect_attributes(shape, palette))
    content: bytes = tostring(root, encoding="utf-8", xml_declaration=True)
    return content


def _label_attributes(label: Label, palette: Mapping[ColourRole, str]) -> dict[str, str]:
    return {
        "x": f"{label.x:g}",
        "y": f"{label.y:g}",
        "font-size": f"{label.size:g}",
        "font-weight": "600" if label.weight == "semibold" else "400",
        "text-anchor": label.anchor,
        "fill": palette[label.role],
    }


def _rect_attributes(rect: Rect, palette: Mapping[ColourRole, str]) -> dict[str, str]:
    lengths = {"x": rect.x, "y": rect.y, "width": max(rect.width, 0), "height": max(rect.height, 0), "rx": rect.radius}
    attributes = {name: f"{length:g}" for name, length in lengths.items()}
    attributes["fill"] = "none" if rect.fill is None else palette[rect.fill]
    if rect.stroke is not None:
        attributes |= _stroke(palette[rect.stroke], rect.stroke_width, rect.dash)
    return attributes


def _stroke(colour: str, width: float, dash: tuple[float, ...]) -> dict[str, str]:
    attributes = {"stroke": colour, "stroke-width": f"{width:g}"}
    if dash:
        attributes["stroke-dasharray"] = " ".join(f"{length:g}" for length in dash)
    return attributes
