"""Save a branding as the program does."""

from wizard.persistence.brands import BRAND_FILE, brand_version, replace_brand


def write_brand(brand, folder):
    """Write a branding in place of the folder's present one, and return its ``brand.toml``."""
    replace_brand(brand, folder, brand_version(folder))
    return folder / BRAND_FILE
