package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.bind.annotation.*;

@RestController
public class Admin {
    @Autowired Outbox outbox;

    @PostMapping("/jobs/{id}/cancel")
    public void cancel(@PathVariable long id) {
        outbox.cancel(id);
    }

    @PostMapping("/jobs/{id}/retry")
    public void retry(@PathVariable long id) {
        outbox.retry(id);
    }

    @PostMapping("/parcels/{id}/label")
    public void relabel(@PathVariable long id, @RequestParam String label) {
        outbox.relabel(id, label);
    }
}
