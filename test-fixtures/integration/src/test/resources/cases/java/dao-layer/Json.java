package cases.daolayer;

import java.util.LinkedHashMap;
import java.util.Map;

/** Text for other machines. */
class Json {

    String json(String sku) {
        return "{\"action\": \"delete from inventory\", \"sku\": \"" + sku + "\"}";
    }

    String html() {
        return "<button name=\"delete\">Delete from inventory</button>";
    }

    String graphql() {
        return "mutation { updateInventory(sku: \"a\") { quantity } }";
    }

    Map<String, Object> event(String sku) {
        Map<String, Object> event = new LinkedHashMap<>();
        event.put("type", "inventory.update");
        event.put("summary", "Update inventory of " + sku);
        return event;
    }

    String csv() {
        return String.join(";", "delete", "from", "inventory");
    }
}
