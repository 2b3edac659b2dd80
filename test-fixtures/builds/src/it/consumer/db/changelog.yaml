databaseChangeLog:
  - changeSet:
      id: clear
      author: shop
      changes:
        - delete:
            tableName: inventory
