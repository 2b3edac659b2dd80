import org.springframework.scheduling.annotation.Scheduled;

public class Shelves {
    ShelfMapper mapper;

    @Scheduled(fixedDelay = 60_000)
    public void restock() {
        mapper.shelve(null);
    }
}

interface ShelfMapper {
    int shelve(String row);
}
