package shop;

import org.springframework.stereotype.Service;

@Service
public class Desk {
    Accounts accounts;

    public void close(long id) {
        accounts.empty(id);
        accounts.close(id);
    }
}
