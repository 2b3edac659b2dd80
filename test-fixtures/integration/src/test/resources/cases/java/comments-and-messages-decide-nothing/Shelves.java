package example.depot;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

abstract class Shelves {
    JdbcTemplate jdbc;

    abstract String table();

    public void clear() {
        jdbc.update("DELETE FROM " + table());
    }
}

@Service("abstract class ") // Once an abstract class for all crates.
class Crates extends Shelves {
    String table() {
        return "crate";
    }
}

abstract class Bins {
    JdbcTemplate jdbc;

    abstract String table();

    public void clear() {
        jdbc.update("DELETE FROM " + table());
    }
}

@Service
class Labels extends Bins {
    String table() {
        return "label";
    }
}

@Service
class KeptCrates extends Bins {
    String table() {
        return "crate";
    }

    // This must not call super.clear().
    @Override
    public void clear() {
        throw new UnsupportedOperationException("super.clear() would lose them");
    }
}
