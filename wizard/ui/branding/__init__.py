"""Editor for the branding of documents."""
