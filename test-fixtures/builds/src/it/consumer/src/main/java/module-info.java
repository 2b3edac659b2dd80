module shop {
    requires static dev.fencing.annotations;
    requires dev.fencing.runtime;
    requires java.sql;
}
