<databaseChangeLog>
  <changeSet id="1" author="team">
</databaseChangeLog>
