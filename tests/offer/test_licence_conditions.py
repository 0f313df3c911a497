"""The counts behind the condition on Microsoft licences."""

from tests.support.deals import deal_of, vm_groups


def test_datacenter_has_its_minimum_and_leaves_out_branches_without_windows():
    windows, linux, tills = vm_groups((3, 2, 4, 50), (2, 2, 4, 50), (1, 2, 4, 50))
    deal = deal_of(
        sites=[{"name": "Works"}, {"name": "Shop", "role": "branch", "ha": False}],
        workload__groups=[{**windows, "software": ["windows-server"]}, linux, {**tills, "site": "Shop"}],
        availability__ha=False,
        existing__hypervisor="vmware",
        licences__windows="per-vm",
    )
    (server,) = (nodes for nodes in deal.design.main.design.nodes if nodes.role == "compute")
    assert (server.count, server.cores < 16) == (1, True)
    (condition,) = (condition for condition in deal.offer.conditions if condition.subject == "licences")
    text = " ".join(" ".join(map(str, condition.sentences(shows_amounts=False))).split())
    assert "licences for 3 VMs, per VM" in text
    assert "must instead cover all 16 cores" in text
