package example.depot;

import org.springframework.jdbc.core.JdbcTemplate;

class Crates {
    enum Size {
        Small,
        large;

        void close(JdbcTemplate jdbc) {
            jdbc.update("UPDATE crate SET open = false");
        }
    }

    static final Crates Shared = new Crates();

    JdbcTemplate jdbc;
    Crates Next;

    void resize(Size size) {
        jdbc.update("UPDATE crate SET size = ?", size.name());
    }

    class Lid {
        Lid() {}

        void close() {
            jdbc.update("UPDATE crate SET open = false");
        }
    }

    class Seal {
        Seal() {
            jdbc.update("UPDATE crate SET open = false");
        }
    }

    record Receipt(JdbcTemplate jdbc) {
        Receipt {
            jdbc.update("UPDATE crate SET open = false");
        }
    }
}
