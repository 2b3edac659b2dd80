package cases.daotexts;

record Statement(String name, String text) {

    static Statement named(String name) {
        return new Statement(name, "");
    }

    Statement text(String text) {
        return new Statement(name, text);
    }
}
