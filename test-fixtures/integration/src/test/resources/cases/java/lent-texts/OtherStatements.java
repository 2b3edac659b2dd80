package cases.lenttexts;

class OtherStatements {

    private final String drop;

    OtherStatements() {
        // expect: UnfencedWrite
        drop = "DELETE FROM inventory WHERE sku = ?";
    }

    String getDrop() {
        return drop;
    }

    String clear() {
        return "DELETE FROM request WHERE answered";
    }
}
