"""A hand-kept list with three doubtful cells and a total."""

MARKED_LIST = """Role,Qty,CPUs,RAM,Storage,OS,Owner
Domain controllers,2,2,8 GB,80 GB,Windows Server 2022,IT
Web,3+,4,8 GB,80 GB,Debian,Sales
Databases,2,8,64 GB,500 GB,Debian,IT
Files,1,4,16 GB,4 TB (RAID 6),Windows Server 2022,IT
Mail,1,4,ask IT,800 GB,Debian,IT
Terminal servers,4,8,32 GB,150 GB,Windows Server 2022,IT
Total,13,72,,,-,
"""
