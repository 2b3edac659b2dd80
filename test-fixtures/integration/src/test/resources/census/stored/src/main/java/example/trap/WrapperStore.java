package example.trap;

import dev.fencing.annotations.FencedWrite;
import org.springframework.stereotype.Component;

@Component
public class WrapperStore {
    @FencedWrite("account")
    public void reset() throws Exception {
        Class.forName("legacy.Accounts").getMethod("reset").invoke(null);
    }
}
