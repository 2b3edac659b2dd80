package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.stereotype.Service;

@Service
public class StockChanges {
    @Autowired Recount recount;

    @JmsListener(destination = "stock-changed")
    public void onChange(String sku) { recount.run(sku); }
}
