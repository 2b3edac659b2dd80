<?xml version="1.0" encoding="UTF-8"?>
<databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
                   xmlns:ext="http://www.liquibase.org/xml/ns/dbchangelog-ext">
    <property name="stock" value="inventory"/>
    <property name="vendors" value="supplier"/>
    <changeSet id="1" author="shop">
        <createTable tableName="inventory">
            <column name="writer_epoch" type="bigint" defaultValueNumeric="0">
                <constraints nullable="false"/>
            </column>
        </createTable>
    </changeSet>
    <changeSet id="2" author="shop">
        <!-- expect: none -->
        <ext:modifyColumn tableName="${vendors}"/>
        <ext:modifyColumn tableName="inventory_note"/>

        <!-- expect: UnreadInput -->
        <ext:modifyColumn tableName="INVENTORY"/>

        <!-- expect: UnreadInput -->
        <ext:modifyColumn tableName="${stock}"/>

        <!-- expect: UnreadInput -->
        <ext:modifyColumn tableName="${given.later}"/>

        <!-- expect: UnreadInput -->
        <ext:copyRows tableName="supplier" into="inventory"/>

        <!-- expect: UnreadInput -->
        <ext:vacuum/>

        <!-- expect: UnreadInput -->
        <ext:afterwards tableName="supplier" scriptPath="cleanup.txt"/>

        <!-- expect: UnreadInput -->
        <customChange class="example.Missing" tableName="supplier"/>
    </changeSet>
</databaseChangeLog>
