package cases.jdbcplain;

import java.util.List;

/** Sentences that begin like a statement, and statements that read like a sentence. */
class Sentences {

    enum Step {
        SETTINGS("Update inventory set-up"),
        COUNT("update inventory set by set"),
        LOW("delete from inventory where stock is low"),
        NEW("insert into inventory values that were counted by hand"),
        ADMIN("insert into inventory (admin only)"),
        WIZARD("merge into inventory using the wizard");

        final String words;

        Step(String words) {
            this.words = words;
        }
    }

    private static final List<String> HELP = List.of(
            "Update inventory set-up",
            "Insert into inventory: select a file first",
            "delete from inventory where the shelf is empty, then restart");

    String progress(int done, int all) {
        return String.format("Update inventory set %d of %d", done, all);
    }

    String failure(String sku) {
        return "UPDATE inventory SET quantity = 0 failed for " + sku;
    }

    String outcome(int rows) {
        return rows == 0
                ? "UPDATE inventory SET quantity = ? WHERE sku = ? matched no row"
                : "UPDATE inventory SET quantity = 0: " + rows + " rows";
    }

    List<String> help() {
        return HELP;
    }

    /** Nobody knows what it does with a text. */
    interface Wrapper {
        int apply(String text);
    }

    void lowerCase(Wrapper wrapper) {
        // expect: UnfencedWrite
        wrapper.apply("update inventory set quantity = 0 where not sold or returned is not null");

        // expect: UnfencedWrite
        wrapper.apply("update inventory set sold_at = current timestamp - 7 days where note sounds like 'x'");

        // expect: UnfencedWrite
        wrapper.apply("delete from inventory where sold order by sku limit 5");

        // expect: UnfencedWrite
        wrapper.apply("Delete from inventory i where i.sold is distinct from true returning sku");

        // expect: UnfencedWrite
        wrapper.apply("Update inventory set quantity = 0");

        // expect: UnfencedWrite
        wrapper.apply("insert into inventory (sku, quantity) select s.sku, s.amount from supply s");
    }

    /** What is written is only told behind its other name. */
    void named(Wrapper wrapper) {
        // expect: UnfencedWrite
        wrapper.apply("update i set quantity = 0 from dbo.inventory i join supply s on s.sku = i.sku");

        // expect: UnfencedWrite
        wrapper.apply("delete i from supply s join inventory i on i.sku = s.sku");

        // expect: UnfencedWrite
        wrapper.apply("DELETE FROM inventory PARTITION (p2024)");
    }

    /** The words in capitals may be filled in by whoever is given the text. */
    void filledIn(Wrapper wrapper) {
        // expect: UnfencedWrite
        wrapper.apply("update inventory set quantity = 0 FILTER");

        // expect: UnfencedWrite
        wrapper.apply("update inventory set quantity = 0 where " + wrapper);
    }
}
