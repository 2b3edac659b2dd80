package cases.stringbuilding;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.ArrayList;
import java.util.HashMap;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;

/** Assignments that are gathered in variables which do not say their type. */
class VarLists {

    private final NamedParameterJdbcTemplate jdbc;

    VarLists(NamedParameterJdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int change(String sku, Integer quantity, FencingToken token) {
        var assignments = new ArrayList<String>();
        var values = new HashMap<String, Object>();
        if (quantity != null) {
            assignments.add("quantity = :quantity");
            values.put("quantity", quantity);
        }
        assignments.add("writer_epoch = :epoch");
        values.put("epoch", token.epoch());
        values.put("sku", sku);
        return jdbc.update(
                "UPDATE inventory SET " + String.join(", ", assignments)
                        + " WHERE sku = :sku AND writer_epoch < :epoch",
                values);
    }
}
