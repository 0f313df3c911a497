"""Windows Server and SQL Server licences: the cores to license, their cost and their bill items."""
