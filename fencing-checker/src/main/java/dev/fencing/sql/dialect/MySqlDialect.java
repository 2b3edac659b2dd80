package dev.fencing.sql.dialect;

import dev.fencing.sql.Dialect;

/** MySQL and MariaDB in their default SQL mode. Their differences do not matter for finding writes. */
record MySqlDialect(String id) implements Dialect {

    @Override
    public boolean hashBeginsComment() {
        return true;
    }

    @Override
    public boolean dashesNeedSpace() {
        return true;
    }

    @Override
    public boolean runsExecutableComments() {
        return true;
    }

    @Override
    public boolean backslashEscapes() {
        return true;
    }

    @Override
    public boolean doubleQuotesAreStrings() {
        return true;
    }

    @Override
    public boolean stringsMayBeNames() {
        return true;
    }

    @Override
    public boolean backtickNames() {
        return true;
    }

    @Override
    public ClientCommands clientCommands() {
        return ClientCommands.MYSQL;
    }

    @Override
    public Bodies bodies() {
        return Bodies.COMPOUND;
    }

    @Override
    public boolean selectIntoCreatesTable(boolean inRoutine) {
        return false;
    }

    @Override
    public boolean atNamesAreVariables() {
        return true;
    }

    @Override
    public boolean redefiningForgetsNotNull() {
        return true;
    }

    @Override
    public String nextEpoch(String column) {
        return "LAST_INSERT_ID(" + column + " + 1)";
    }
}
