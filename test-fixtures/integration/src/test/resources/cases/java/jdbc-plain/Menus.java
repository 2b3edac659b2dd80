package cases.jdbcplain;

import java.util.ArrayList;
import java.util.List;
import java.util.ListResourceBundle;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import javax.swing.JMenu;
import javax.swing.JMenuItem;

/** Whole statements that people read, by where they stand and by what stands beside them. */
class Menus {

    enum Entry {
        CLEAR("delete from inventory"),
        COUNT("count the shelves");

        final String words;

        Entry(String words) {
            this.words = words;
        }
    }

    /** Each of them may be run: nothing beside them is a sentence. */
    enum Task {
        // expect: UnfencedWrite
        CLEAR("delete from inventory"),

        REBUILD("refresh materialized view stock");

        final String work;

        Task(String work) {
            this.work = work;
        }
    }

    private static final String[] ACTIONS = {"read inventory", "delete from inventory", "count the shelves"};

    static final List<String> HELP_TEXTS = List.of("truncate inventory", "delete from inventory");

    static final class Texts extends ListResourceBundle {
        @Override
        protected Object[][] getContents() {
            return new Object[][] {{"stock.clear", "delete from inventory"}, {"stock.empty", "truncate inventory"}};
        }
    }

    /** Its message says what was refused. */
    static class Refusal extends IllegalStateException {
        Refusal(String reason) {
            super("DELETE FROM inventory WHERE sku = ? is refused: " + reason);
        }
    }

    static final class Closed extends Refusal {
        Closed() {
            super("DELETE FROM inventory WHERE sku = ?");
        }
    }

    void refuse(boolean closed) {
        throw closed ? new Closed() : new Refusal("DELETE FROM inventory");
    }

    Properties texts() {
        Properties texts = new Properties();
        texts.setProperty("menu.clear", "delete from inventory");
        return texts;
    }

    Map<String, String> messages() {
        return Map.of("clear.title", "delete from inventory", "help", "truncate inventory");
    }

    String choose(int choice) {
        return switch (choice) {
            case 0 -> "delete from inventory";
            case 1 -> "count the shelves";
            default -> "";
        };
    }

    JMenu menu() {
        JMenu menu = new JMenu("inventory");
        menu.add(new JMenuItem("delete from inventory"));
        menu.add("truncate inventory");
        return menu;
    }

    interface Timings {
        <T> T time(String name, Callable<T> code) throws Exception;
    }

    List<String> time(Timings timings) throws Exception {
        return timings.time("delete from inventory", () -> HELP_TEXTS);
    }

    String title() {
        return "delete from inventory";
    }

    @Override
    public String toString() {
        return "delete from inventory";
    }

    boolean isOne(String command) {
        return List.of("delete from inventory", "truncate inventory").contains(command);
    }

    String shortened(String log) {
        return log.replace("delete from inventory", "…").replaceAll("update inventory set .*", "…");
    }

    /** A task's name and its statement are no line of one kind. */
    List<String> task() {
        List<String> task = new ArrayList<>();
        // expect: UnfencedWrite
        task.addAll(List.of("clear the shelves", "delete from inventory"));

        return task;
    }

    Map<String, String> tasks() {
        // expect: UnfencedWrite
        return Map.of("label", "clear the shelves", "work", "delete from inventory");
    }

    String[] actions() {
        return ACTIONS;
    }
}
