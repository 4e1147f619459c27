fault zone zone-a delay zone-b 40 > /dev/null
fault zone zone-a delay zone-c 90 > /dev/null
fault zone zone-b delay zone-c $(( {{trip}} / 2 )) > /dev/null
fault stall m1 m2 {{stall}} > /dev/null
fault stall m1 m3 {{stall}} > /dev/null
fault stall m2 m3 {{stall}} > /dev/null
drill writes 3
