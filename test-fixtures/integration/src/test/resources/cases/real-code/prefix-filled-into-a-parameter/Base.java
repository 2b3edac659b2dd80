package example;

abstract class Base {
    String prefix;

    protected String query(String pattern) {
        return pattern.replace("%PREFIX%", prefix);
    }

    protected String redirected(String pattern) {
        return pattern.replace("supplier", "inventory");
    }
}
