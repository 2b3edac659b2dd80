package cases.text

import java.sql.Connection

fun inSchema(schema: String?, table: String) = schema?.let { "$it.$table" } ?: table

fun chosen(key: String): String = System.getProperty(key)

abstract class TableNaming {
    protected fun tableName(name: String) = inSchema(System.getProperty("schema"), name)

    protected fun installedTable(name: String) = System.getProperty("prefix") + name
}

/** A method that puts a schema or a prefix before a table's name gives that table, wherever its code is. */
class DecoratedTables : TableNaming() {
    fun ofOthers(con: Connection) = con.createStatement().use {
        // expect: none
        it.executeUpdate("UPDATE ${tableName("shipment")} SET done = 1")
        val supplier = tableName("supplier")
        it.executeUpdate("DELETE FROM $supplier WHERE closed = 1")
        val log = inSchema("app", "inventory_log")
        it.executeUpdate("DELETE FROM $log")
        it.executeUpdate("INSERT INTO ${quotedTable("carrier")} (name) VALUES ('none')")
    }

    fun ofFenced(con: Connection) = con.createStatement().use {
        // expect: UnfencedWrite
        it.executeUpdate("UPDATE ${tableName("inventory")} SET quantity = 0")

        val stock = tableName("inventory")

        // expect: UnfencedWrite
        it.executeUpdate("DELETE FROM $stock WHERE quantity = 0")

        // expect: UnfencedWrite
        it.executeUpdate("DELETE FROM ${inSchema(schema = "app", table = "inventory")}")
    }

    fun behindPrefix(con: Connection) = con.createStatement().use {
        // expect: UnverifiableWrite
        it.executeUpdate("DELETE FROM ${installedTable("ventory")}")

        // expect: none
        it.executeUpdate("DELETE FROM ${tableName("ventory")}")
    }

    fun ofWhatever(con: Connection, kind: String) = con.createStatement().use {
        // expect: UnverifiableWrite
        it.executeUpdate("DELETE FROM ${tableName(kind)}")

        // expect: UnverifiableWrite
        it.executeUpdate("DELETE FROM ${chosen("shipment")}")
    }

    private fun quotedTable(name: String) = inSchema("app", name)
}

/** A template's mark looks as PostgreSQL's quotes begin; a template puts a name in its place. */
class TemplateMarks {
    fun filledIn(con: Connection, table: String) = con.createStatement().use {
        // expect: UnverifiableWrite
        it.executeUpdate("DELETE FROM \$table$ WHERE quantity = 0".replace("\$table$", table))

        // expect: UnverifiableWrite
        it.executeUpdate("UPDATE \$table$ SET quantity = (SELECT min(quantity) FROM \$table$)")

        // expect: UnfencedWrite
        it.executeUpdate("UPDATE \$schema$.inventory SET quantity = 0")

        // expect: none
        it.executeUpdate("UPDATE \$schema$.shipment SET done = 1")
    }

    // expect: none
    fun quoted(con: Connection) = con.createStatement().use { it.executeUpdate("UPDATE shipment SET note = \$note$ DELETE FROM inventory \$note$") }
}
