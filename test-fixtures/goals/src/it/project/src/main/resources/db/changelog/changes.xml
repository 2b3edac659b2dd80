<databaseChangeLog>
    <changeSet id="1" author="ann">
        <sql>DELETE FROM app.report_line</sql>
        <update tableName="inventory">
            <column name="quantity" valueNumeric="0"/>
        </update>
    </changeSet>
</databaseChangeLog>
