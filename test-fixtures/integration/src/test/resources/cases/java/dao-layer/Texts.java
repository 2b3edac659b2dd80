package cases.daolayer;

import java.util.Map;

/** Words and names that only look like statements. */
class Texts {

    static final String PERMISSION = "inventory:delete";
    static final String METRIC = "inventory.update.count";
    static final String PATH = "/api/inventory/{sku}/update";
    static final String HELP = """
            Commands:
              delete from inventory   removes an item
              update inventory        changes its quantity
            """;

    private static final Map<String, String> MESSAGES = Map.of(
            "inventory.delete", "Delete from inventory",
            "inventory.insert", "Insert into inventory",
            "inventory.confirm", "Do you want to delete {0} from inventory?");

    private String status = "update inventory pending";

    void done() {
        status = "inventory updated";
    }

    String command(String name) {
        return name.equals("delete from inventory") ? "delete" : status;
    }

    boolean isWrite(String sql) {
        return sql.trim().toLowerCase().matches("(insert into|update|delete from) inventory.*");
    }

    String message(String key) {
        return MESSAGES.getOrDefault(key, key);
    }
}
