package hotels;

import dev.fencing.annotations.*;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;

record Hotel(long id, int rooms) {}

interface Census {
    Map<Long, Integer> rooms(List<Long> hotels);
}

class Hotels {
    JdbcTemplate jdbc;
    Census census;

    // expect: none
    void onlyKeys(@FencingEpoch long epoch) {
        for (long id : jdbc.queryForList("SELECT id FROM hotel", Long.class)) {
            if (store(id, roomsOf(id), epoch) == 0) return;
        }
    }

    // expect: none
    void allKeysAtOnce(@FencingEpoch long epoch) {
        List<Long> ids = jdbc.queryForList("SELECT h.id FROM hotel h WHERE h.rooms = 0", Long.class);
        Map<Long, Integer> counted = census.rooms(ids);
        for (long id : ids) {
            if (store(id, counted.get(id), epoch) == 0) return;
        }
    }

    // expect: none
    void keyOfARow(@FencingEpoch long epoch) {
        for (Hotel hotel : all()) {
            if (store(hotel.id(), roomsOf(hotel.id()), epoch) == 0) return;
        }
    }

    // expect: none
    void keyInAHelper(@FencingEpoch long epoch) {
        for (Hotel hotel : all()) {
            if (recount(hotel, epoch) == 0) return;
        }
    }

    // expect: UnlockedRead
    void valueOfARow(@FencingEpoch long epoch) {
        for (Hotel hotel : all()) {
            if (store(hotel.id(), hotel.rooms() + roomsOf(hotel.id()), epoch) == 0) return;
        }
    }

    // expect: UnlockedRead
    void valueReadAfterTheKeys(@FencingEpoch long epoch) {
        for (long id : jdbc.queryForList("SELECT id FROM hotel", Long.class)) {
            int old = jdbc.queryForObject("SELECT rooms FROM hotel WHERE id = ?", Integer.class, id);
            if (store(id, old + 1, epoch) == 0) return;
        }
    }

    // expect: UnlockedRead
    void valueReadByTheKey(@FencingEpoch long epoch) {
        for (Hotel hotel : all()) {
            if (store(hotel.id(), oldRooms(hotel.id()) + 1, epoch) == 0) return;
        }
    }

    // expect: UnlockedRead
    int columnThatIsNoKey(long id, @FencingEpoch long epoch) {
        int floors = jdbc.queryForObject("SELECT floors FROM hotel WHERE id = ?", Integer.class, id);
        return store(id, floors * 10, epoch);
    }

    private List<Hotel> all() {
        return jdbc.query("SELECT id, rooms FROM hotel", (row, n) -> new Hotel(row.getLong(1), row.getInt(2)));
    }

    private int oldRooms(long id) {
        return jdbc.queryForObject("SELECT rooms FROM hotel WHERE id = ?", Integer.class, id);
    }

    private int roomsOf(long id) {
        return jdbc.queryForObject("SELECT COUNT(*) FROM room WHERE hotel_id = ?", Integer.class, id);
    }

    private int recount(Hotel hotel, @FencingEpoch long epoch) {
        return store(hotel.id(), roomsOf(hotel.id()), epoch);
    }

    @FencedWrite("hotel")
    int store(long id, int rooms, @FencingEpoch long epoch) {
        return jdbc.update(
                "UPDATE hotel SET rooms = ?, writer_epoch = ? WHERE id = ? AND writer_epoch < ?", rooms, epoch, id, epoch);
    }
}
