"""Read other people's files into tables, and recognise their headings and cells."""
