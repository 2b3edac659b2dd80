package cases.jdbcplain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What people read. Nothing here is a finding. */
class Words {

    enum Menu {
        CLEAR("Delete from inventory"),
        SET("Update inventory");

        final String label;

        Menu(String label) {
            this.label = label;
        }
    }

    record Entry(String key, String title) {}

    private static final String TITLE = "Delete from inventory";
    private static final Map<String, String> TEXTS = Map.of("clear", "Delete from inventory", "add", "Insert into inventory");

    private final Map<String, String> labels = new HashMap<>();
    private final List<Entry> entries = new ArrayList<>();

    void fill() {
        labels.put("clear", "Delete from inventory");
        entries.add(new Entry("clear", "Delete from inventory"));
        entries.add(new Entry("title", TITLE));
    }

    String title() {
        return "Delete from inventory";
    }

    String title(Menu menu) {
        return menu.label;
    }

    String text(String key) {
        return TEXTS.get(key);
    }

    Supplier<String> later() {
        return () -> "Delete from inventory";
    }
}
