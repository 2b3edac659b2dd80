package shop;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Pages {
    Desk desk;
    Accounts accounts;
    AccountMapper mapper;

    @PostMapping("/close")
    public void close(long id) {
        desk.close(id);
    }

    @PostMapping("/reset")
    public void reset() {
        accounts.reset();
    }

    @PostMapping("/archive")
    public void archive() {
        mapper.archive();
    }
}
