package cases.lenttexts

class OtherStatements {

    // expect: UnfencedWrite
    val drop = "DELETE FROM inventory WHERE sku = ?"

    fun clear() = "DELETE FROM request WHERE answered"
}
