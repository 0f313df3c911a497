"""The self-assessment's wording of the sentences that it shares with the offer."""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Final

from wizard.model.values.text import Text

_EVERYDAY_WORDING: Final = {
    Text("{n:node|nodes}"): Text("{n:server|servers}"),
    Text("{n:node|nodes} instead of {before}"): Text("{n:server|servers} instead of {before}"),
    Text("You get {n:node|nodes} instead of {before}."): Text("You get {n:server|servers} instead of {before}."),
    Text("One more node"): Text("One more server"),
    Text("One more node at each site"): Text("One more server at each site"),
    Text("A fourth node"): Text("A fourth server"),
    Text("Each node then has {parts}."): Text("Each server then has {parts}."),
    Text("The new node has {parts}."): Text("The new server has {parts}."),
    Text("Each new node has {parts}."): Text("Each new server has {parts}."),
    Text("{n:node|nodes}, each with {parts}"): Text("{n:server|servers}, each with {parts}"),
    Text("{fewest} to {most:node|nodes}"): Text("{fewest} to {most:server|servers}"),
    Text("More nodes can join without recabling."): Text("More servers can join without recabling."),
    Text("A node stays connected if a network card fails."): Text("A server stays connected if a network card fails."),
    Text("The nodes stay; other models replace these items: {parts}."): Text(
        "The servers stay; other models replace these items: {parts}."
    ),
    Text("Ceph restores full redundancy automatically after a node failure."): Text(
        "If a server fails, the others replace its copies of your data automatically."
    ),
    Text("Faster Ceph ports"): Text("Faster links between the servers"),
    Text("Ceph restores full redundancy sooner after a node failure."): Text(
        "If a server fails, its copies of your data are replaced sooner."
    ),
    Text("With {gbps} Gbit/s, a rebuild takes about {new:minutes} instead of {old:minutes}."): Text(
        "With {gbps} Gbit/s, lost copies are replaced in about {new:minutes} instead of {old:minutes}."
    ),
    Text("The reserve then covers {n:failed node|failed nodes} instead of {before}."): Text(
        "Work then goes on with {n:failed server|failed servers} instead of {before}."
    ),
    Text("Nodes"): Text("Servers"),
    Text("Node {n}"): Text("Server {n}"),
    Text("One node"): Text("One server"),
    Text("Another node during the repair"): Text("Another server during the repair"),
    Text("One node while the witness is down"): Text("One server while the witness is down"),
    Text("Two drives in two nodes"): Text("Two drives in two servers"),
    Text("Direct link between two nodes ({network})"): Text("Direct link between two servers ({network})"),
    Text("Repair the node"): Text("Repair the server"),
}
_WITHOUT_NETWORKS: Final = {
    Text("Direct link between two nodes ({network})"): Text("Direct link between two servers"),
    Text("One switch ({networks})"): Text("One switch"),
    Text("Switch {n} ({networks})"): Text("Switch {n}"),
    Text("Cable {n} ({network})"): Text("Cable {n}"),
}


def in_everyday_words(text: Text) -> Text:
    """Return a text, and the texts within it, as worded for a reader without IT knowledge."""
    return _reworded(text, _EVERYDAY_WORDING)


def without_networks(title: Text) -> Text:
    """Return the title of a failure or a device for such a reader, without the networks in brackets."""
    return _reworded(title, _WITHOUT_NETWORKS, dropped=("network", "networks"))


def _reworded(text: Text, wording: Mapping[Text, Text], dropped: Container[str] = ()) -> Text:
    replacement = wording.get(Text.of(text.template))
    values = {}
    for name, value in text.values:
        if replacement is None or name not in dropped:
            values[name] = _reworded(value, wording, dropped) if isinstance(value, Text) else value
    return (text if replacement is None else replacement).filled(**values)
