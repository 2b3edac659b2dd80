<databaseChangeLog>
  <changeSet id="1" author="team">
    <update tableName="inventory"><column name="quantity" valueNumeric="0"/><where>sku = 'a'</where></update>
    <delete tableName="inventory"/>
    <loadUpdateData tableName="inventory" file="stock.csv" primaryKey="sku" relativeToChangelogFile="true"/>
    <sql><![CDATA[DELETE FROM inventory WHERE quantity < 1]]></sql>
    <rollback>TRUNCATE inventory</rollback>
  </changeSet>
</databaseChangeLog>
