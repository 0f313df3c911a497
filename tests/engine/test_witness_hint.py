"""Two places that have to survive the loss of one learn what a third place would give and cost."""

from tests.engine.conftest import DAY, make_project
from wizard.engine.assess import assess
from wizard.model.assessment import Verdict
from wizard.model.project import Topology

ROOMS = [{"name": "Wien"}, {"name": "Graz"}]
LOST = {"availability": {"survive_site_loss": True}}


def test_a_witness_is_offered_at_the_price_of_the_cluster_that_it_makes(catalogue, rules):
    two = assess(make_project(sites=ROOMS, **LOST), catalogue, rules, DAY)
    three = assess(make_project(sites=[*ROOMS, {"name": "Linz", "role": "witness"}], **LOST), catalogue, rules, DAY)
    price = three.judged(Topology.STRETCH_CEPH).design.price.total_net
    assert f"the witness creates a stretch cluster for {price:,.2f} EUR" in str(two.recommendation)
    assert "witness" not in str(three.recommendation)


def test_what_does_not_survive_the_loss_of_a_site_does_not_fit(catalogue, rules):
    judged = assess(make_project(sites=ROOMS, backup={}, **LOST), catalogue, rules, DAY).judged(Topology.FLEET)
    assert judged.verdict is Verdict.EXCLUDED
    assert str(judged.reasons[0].text).endswith("its VMs are restored manually at another site.")
    assert judged.design is not None


def test_no_witness_is_offered_where_it_would_not_help(catalogue, rules):
    far = [{"between": ["Wien", "Graz"], "rtt_ms": 20, "gbps": 25}]
    for parts in ({"site_links": far, **LOST}, {}):
        found = assess(make_project(sites=ROOMS, **parts), catalogue, rules, DAY)
        assert "witness" not in str(found.recommendation)


def test_a_price_that_holds_costs_of_the_vendor_is_not_told(catalogue, rules):
    bare = {"list_net": None, "purchase_net": 5}
    costs = {
        name: tuple(
            part.model_copy(update={"price": part.price.model_copy(update={**bare, "net": 5})}) for part in parts
        )
        for name, parts in catalogue.groups.items()
    }
    told = str(assess(make_project(sites=ROOMS, **LOST), catalogue.replaced(costs), rules, DAY).recommendation)
    assert "the witness creates a stretch cluster: if a site is lost" in told
