"""Shortened names keep the clusters of a site apart."""

import pytest

from tests.support.deals import deal_of
from wizard.documents.offer.phrases.site_names import truncate_cluster_label


@pytest.mark.slow
def test_a_long_site_name_yields_to_the_name_of_its_cluster():
    group = {"name": "Web", "count": 4, "vcpus": 2, "memory": "4 GiB", "disk": "50 GiB"}
    sites = [{"name": "Niederlassung Villingen-Schwenningen", "role": "data"}]
    design = deal_of(4, sites=sites, workload__groups=[group, group | {"name": "Proxy", "cluster": "DMZ"}]).design
    labels = [truncate_cluster_label(site, 30) for site in design.per_site]
    assert labels == ["Niederlassung Villingen-Schwe…", "Niederlassung Villingen… / DMZ"]
