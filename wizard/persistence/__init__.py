"""The application's own files: projects, catalogues, rulebooks and settings."""
