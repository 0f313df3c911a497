"""Builds the offer's chapters as format-independent blocks.

``document.py`` orders the chapters and words the page footer; ``editions.py`` says which are optional. Every chapter
reads a ``DocumentSource`` (``source.py``), and ``model/sales/bill_sections.py`` groups the items for every output.

Bill
    ``bill_document.py`` joins ``head.py``, ``bill_overview.py`` and the shared parts below.
Offer
    ``first_page.py`` with ``parties.py``; ``second_page.py`` with ``failure_table.py``, ``business_case.py``,
    ``extras.py`` and ``order_form.py``; then ``option_comparison.py`` and ``changes.py``. ``costing.py`` is internal.
Bid
    The offer with ``cover.py``, ``scope.py`` and ``technical_data.py``.
Technical annex
    ``head.py``, then ``drill.py``, ``backup.py``, ``cabling.py`` and ``assumptions.py``.
Self-assessment
    ``report.py`` with ``self_assessment.py`` and ``deliverables.py``.
Request to a supplier
    ``supplier_request.py`` reduces the offer, and ``request_document.py`` prints it.
Shared: page 1
    ``opening.py``, ``picture.py``, ``storage_summary.py`` and ``crowding.py``.
Shared: parts and price
    ``price.py``, ``bill.py``, ``bill_titles.py``, ``part_words.py``, ``server_contents.py``, ``licences.py``
    and ``tax.py``.
Shared: sizing
    ``sizing.py``, ``capacity_summary.py``, ``prerequisites.py``, ``notices.py`` and ``existing_servers.py``.
Shared: wording and branding
    ``titles.py``, ``plain_language.py``, ``server_failure.py``, ``site_names.py``, ``same_sites.py``;
    ``branding.py`` with ``templating.py`` and ``brand_error.py``.
Chapters on request
    ``requirements.py``; ``design.py`` with ``network.py``, ``replication.py``, ``graphics_cards.py`` and
    ``datacenter_manager.py``; ``growth.py``, ``running_costs.py``, ``cost_chart.py`` and ``exploration.py``.
    ``annex.py`` has the remaining ones, such as the calculations and the rules with their ``source_urls.py``.
"""
