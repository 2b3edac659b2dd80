databaseChangeLog:
  - changeSet:
      id: 1
      author: team
      changes:
        - delete:
            tableName: inventory
            where: sku = 'b'
        - sql: UPDATE inventory SET quantity = 2
        - sql:
            sql: >
              UPDATE inventory
              SET quantity = 3
