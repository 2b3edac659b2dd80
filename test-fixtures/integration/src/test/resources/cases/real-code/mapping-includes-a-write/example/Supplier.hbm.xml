<?xml version="1.0"?>
<!DOCTYPE hibernate-mapping PUBLIC "-//Hibernate/Hibernate Mapping DTD 3.0//EN"
    "http://www.hibernate.org/dtd/hibernate-mapping-3.0.dtd"
    [<!ENTITY queries SYSTEM "classpath://example/queries.hbm">
     <!ENTITY missing SYSTEM "classpath://example/missing.hbm">
     <!ENTITY outside SYSTEM "classpath://../mapping-includes-shared-properties/example/audited.hbm">]>
<hibernate-mapping>
    <class name="example.Supplier" table="supplier">
        <id name="id" column="id"/>

        <!-- expect: MissingEpochPredicate -->
        &queries;

        <!-- expect: UnreadInput -->
        &missing;

        <!-- expect: UnreadInput -->
        &outside;
    </class>
</hibernate-mapping>
