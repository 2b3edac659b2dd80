<?xml version="1.0"?>
<hibernate-mapping>
  <class name="example.Parcel" table="parcel">
    <id name="id"/>
    <property name="weight"/>
    <property name="sender"/>
  </class>
</hibernate-mapping>
