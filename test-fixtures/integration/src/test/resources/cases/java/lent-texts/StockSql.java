package cases.lenttexts;

/** The statements of a store, given by methods. */
final class StockSql {

    private StockSql() {}

    static String zero() {
        return "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
    }

    static String drop(String condition) {
        return drop() + " AND (" + condition + ")";
    }

    static String drop() {
        return "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
    }

    /** Whoever runs it, it is wrong. */
    static String empty() {
        // expect: MissingEpochPredicate
        return "DELETE FROM inventory WHERE quantity = 0";
    }

    /** A method runs it that may not. */
    static String reset() {
        // expect: UnfencedWrite
        return "UPDATE inventory SET quantity = 1, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
    }

    /** Nobody here uses it. */
    static String unused() {
        // expect: UnfencedWrite
        return "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
    }

    interface Wrapper {
        String apply(String sql);
    }

    /** It does more with the text than to give it. */
    static String applied(Wrapper wrapper) {
        // expect: UnfencedWrite
        return wrapper.apply("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?");
    }

    interface Source {
        String sql();
    }

    interface Runner {
        int run(Source source);
    }

    /** What it gives is the outcome; the text goes to somebody else. */
    static int run(Runner runner) {
        return runner.run(new Source() {
            @Override
            public String sql() {
                // expect: UnfencedWrite
                return "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
            }
        });
    }
}
