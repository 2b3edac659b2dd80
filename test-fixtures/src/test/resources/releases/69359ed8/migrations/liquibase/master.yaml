databaseChangeLog:
- includeAll: {path: changes}
