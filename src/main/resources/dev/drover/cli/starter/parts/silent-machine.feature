%if devices-of-first
When fencing devices ${devices-of-first} fail
And node ${first} stops answering
%end
%unless devices-of-first
When node ${first} stops answering
%end
