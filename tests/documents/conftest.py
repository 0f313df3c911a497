"""What the tests of documents share: the profile of the office that computes their workbooks."""

from collections.abc import Iterator

import pytest

from tests.documents.office import remove_profile


@pytest.fixture(scope="session", autouse=True)
def _one_profile() -> Iterator[None]:
    yield
    remove_profile()
